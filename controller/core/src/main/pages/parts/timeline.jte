@import io.groundwork.controller.report.page.WorkKindNames
@import io.groundwork.controller.report.page.LongestSteps
@import io.groundwork.controller.report.page.TimeShares
@import io.groundwork.controller.report.page.Timeline
@import java.util.List
@param Timeline timeline
@param List<TimeShares.Share> shares
@param List<LongestSteps.Line> longest
<section id="timeline" aria-labelledby="timeline-head">
  <h2 id="timeline-head">Timeline</h2>
  @if(timeline.bands().isEmpty())
    <p class="none">No durations in the log: no activity took time, or an older version wrote the log.</p>
  @else
  <div class="shares" role="img" aria-label="Duration by activity; the same figures follow as text">
    @for(var share : shares)
      <span class="bar k-${share.kind()}" style="left:${share.bar().left()}%;width:${share.bar().width()}%"></span>
    @endfor
  </div>
  <ul class="legend">
    @for(var share : shares)
      <li><i class="k-${share.kind()}"></i>${WorkKindNames.words(share.kind())} <b>${share.time()}</b></li>
    @endfor
  </ul>
  <div class="tools" role="group" aria-label="Zoom of the timeline">
    <span>Zoom</span>
    <button type="button" data-zoom="1" aria-pressed="true">1×</button>
    <button type="button" data-zoom="2" aria-pressed="false">2×</button>
    <button type="button" data-zoom="5" aria-pressed="false">5×</button>
    <button type="button" data-zoom="20" aria-pressed="false">20×</button>
    <span class="kinds">
      @for(var kind : timeline.kinds())
        <span><i class="k-${kind}"></i>${WorkKindNames.word(kind)}</span>
      @endfor
    </span>
  </div>
  <div class="scroll chart" tabindex="0" role="region" aria-label="Timeline by host; the table below lists what took longest">
  <div class="plot ${timeline.dense() ? "dense" : "roomy"}">
    @for(var band : timeline.bands())
      <div class="band item">
        <div class="name" title="${band.name()}">${band.name()}</div>
        <div class="lanes">
          @for(var lane : band.lanes())
            <div class="lane">
              @for(var bar : lane.bars())
                <span class="bar k-${bar.kind()}${bar.bad() ? " bad" : ""}" style="left:${bar.left()}%;width:${bar.width()}%" title="${bar.title()}"><em>${bar.label()}</em></span>
              @endfor
            </div>
          @endfor
        </div>
      </div>
    @endfor
    <div class="band axis" aria-hidden="true">
      <div class="name"></div>
      <div class="lanes">
        @for(var tick : timeline.ticks())
          <span class="tick" style="left:${tick.left()}%"><em>${tick.label()}</em></span>
        @endfor
      </div>
    </div>
  </div>
  </div>
  @if(!longest.isEmpty())
  <h3>What took longest</h3>
  <div class="scroll" tabindex="0" role="region" aria-label="What took longest">
  <table>
    <thead><tr><th scope="col">Activity</th><th scope="col">Kind</th><th scope="col" class="num">Hosts</th><th scope="col" class="num">Longest</th><th scope="col">Slowest host</th><th scope="col" class="num">Typical</th></tr></thead>
    <tbody>
    @for(var line : longest)
      <tr class="item"><td class="long">${line.what()}</td><td class="kind"><i class="k-${line.kind()}"></i>${WorkKindNames.word(line.kind())}</td><td class="num">${line.hosts()}</td><td class="num">${line.longest()}</td><td class="host">${line.slowest()}</td><td class="num">${line.typical()}</td></tr>
    @endfor
    </tbody>
  </table>
  </div>
  @endif
  @endif
</section>
